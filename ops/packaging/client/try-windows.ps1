<#
.SYNOPSIS
Tries the CNG provider of Craton HSM through Windows' own programs, and prints one line for each check.

.DESCRIPTION
First follow docs/install/windows.md up to "craton-cng register", with an application that may create, use and destroy
the keys win-*. The script creates one key and its certificate, and deletes both. It exits with 0 only if all checks pass.

.EXAMPLE
powershell -ExecutionPolicy Bypass -File try-windows.ps1
#>
$ErrorActionPreference = 'Stop'
$provider = 'Craton HSM Key Storage Provider'
$name = "win-check-$(Get-Random)"
$signed = Join-Path $env:TEMP "$name.ps1"
$script:failures = 0
$script:certificate = $null

function Test-Step([string] $What, [scriptblock] $Step) {
    try {
        & $Step | Out-Null
        "PASS $What"
    } catch {
        $script:failures++
        "FAIL ${What}: $_"
    }
}

function Invoke-Program([string] $Program, [string[]] $Arguments) {
    $output = & $Program @Arguments
    if ($LASTEXITCODE -ne 0) { throw "exit code $LASTEXITCODE. $output" }
    $output
}

Test-Step 'craton-cng reaches the token' { Invoke-Program "$env:ProgramFiles\Craton\craton-cng.exe" test }

Test-Step 'Windows creates a key and a certificate through the provider' {
    $script:certificate = New-SelfSignedCertificate -Type CodeSigningCert -Subject "CN=$name" -Provider $provider `
        -Container $name -KeyAlgorithm RSA -KeyLength 3072 -KeyExportPolicy NonExportable -CertStoreLocation Cert:\CurrentUser\My
}

Test-Step 'certutil lists the key' {
    if (-not ((Invoke-Program certutil '-user', '-csp', $provider, '-key') -match $name)) { throw 'it is not in the list' }
}

Test-Step '.NET signs, and the public key verifies the signature' {
    $keys = [Security.Cryptography.X509Certificates.RSACertificateExtensions]
    $hash = [Security.Cryptography.HashAlgorithmName]::SHA256
    $padding = [Security.Cryptography.RSASignaturePadding]::Pss
    $data = [byte[]] (1..32)
    $signature = $keys::GetRSAPrivateKey($script:certificate).SignData($data, $hash, $padding)
    if (-not $keys::GetRSAPublicKey($script:certificate).VerifyData($data, $signature, $hash, $padding)) { throw 'it is invalid' }
}

Test-Step 'Authenticode signs a file' {
    Set-Content $signed '"This file is signed."'
    $result = Set-AuthenticodeSignature $signed $script:certificate -HashAlgorithm SHA256
    # Windows does not trust the certificate, so the status is never Valid.
    if ($result.SignerCertificate.Thumbprint -ne $script:certificate.Thumbprint -or $result.Status -eq 'HashMismatch') {
        throw $result.StatusMessage
    }
}

Test-Step 'Windows deletes the key and the certificate' {
    Remove-Item $signed -ErrorAction SilentlyContinue
    if (-not $script:certificate) { throw 'they were not created' }
    Remove-Item "Cert:\CurrentUser\My\$($script:certificate.Thumbprint)" -DeleteKey
}

if ($script:failures) { "$script:failures of the checks failed."; exit 1 }
'All checks passed.'
